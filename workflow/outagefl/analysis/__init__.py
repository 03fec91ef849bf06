"""From runs to answers. Numbers come first and presentation last, and a part imports only those listed before it.

================ ======================================================================================
``measurements`` reads runs, scores and published values, and says what a result needs from its runs
``stats``        paired tests and rankings: numbers in, typed values out
``claims``       judges a published claim by runs, and gives the reasons for its verdict as fields
``wording``      the words and number formats that tables, figures and the report share
``tables``       every table
``figures``      every figure
``theory``       the checks that need no training
``report``       summaries, the methods paragraph and the HTML page
``steps``        one definition of each result file: its inputs, its outputs and the function that makes it
================ ======================================================================================
"""
