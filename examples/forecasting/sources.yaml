fertility:
  title: Fertility rates by country, 1960 to 2011
  bundled: true  # with statsmodels
  licence: the World Bank's terms of use
  citation: "World Bank. World Development Indicators: Fertility rate, total (births per woman)."
