"""What a table says about devices: from its columns to spans of time, and from these to slots."""
