"""One series for each country: its fertility rate from 1960 to 2011, from the World Bank, as statsmodels bundles it."""

import numpy as np
from numpy.lib.stride_tricks import sliding_window_view
from statsmodels.datasets import fertility

from outagefl.api import Images, from_torch

YEARS = np.arange(1960, 2012)


def read(source: None, *, history: int = 10, horizon: int = 3, first_test_year: int = 2000) -> Images:
    """Cut each complete series into windows, and split them in time.

    A sample holds the last known rate and the yearly changes that led to it. Its targets are the changes from that rate
    to each of the next ``horizon`` years, so their error is that of the forecast rates.
    """
    rates = fertility.load_pandas().data.set_index("Country Code")[list(map(str, YEARS))].dropna()
    train, test = [], []
    for country, series in rates.iterrows():
        windows = sliding_window_view(series.to_numpy(float), history + horizon)
        for first_year, window in zip(YEARS[history:], windows, strict=False):
            past, future = window[:history], window[history:]
            features = np.append(10 * np.diff(past), past[-1] / 4 - 1)  # the factors make all about 1 in size
            item = features, future - past[-1], country
            if first_year >= first_test_year:
                test.append(item)
            elif first_year + horizon <= first_test_year:  # no training target lies in the test years
                train.append(item)
    names = [f"change until year {year}" for year in range(1, horizon + 1)]
    return from_torch(train, test, name="fertility rates", targets="numbers", classes=names)
