"""The clients of a server in time: who is online, selected and training, and what their work costs."""
