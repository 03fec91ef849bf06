"""Find out early that the planned runs cannot give a result.

``early_calibration`` warns while the runs train. All other modules refuse the result before anything is trained.
"""
