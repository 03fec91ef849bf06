"""What each part of a scenario must be, whichever component makes it.

A contract is a function that takes what a component has returned. If the value has only one meaning, the function
returns it in the form that the engines take. Otherwise it raises InputError with the cause. A value that has passed its
contract passes it again unchanged.

``scenario.inputs`` applies the contracts when it draws a value, and ``of_run`` when a run reads it, since an earlier
release may have stored it. ``doubts`` describes what is legal but probably unintended.
"""
