"""The words and number formats that tables, figures and the report share."""
