# Readers of traces and device tables need an entry here. Those of data sets do not.
hourly: {title: Hourly states, local_only: a text matrix, licence: mine, citation: mine}
plain_speeds: {title: Measured speeds, local_only: a text matrix, licence: mine, citation: mine}
