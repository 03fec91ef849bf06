"""Make room in a paper's table or figure for the methods that ``add_to`` adds to it."""

from collections.abc import Sequence
from typing import Any

from outagefl.errors import ConfigError
from outagefl.study.config import merge
from outagefl.study.expand import StudyContent, shown_methods
from outagefl.study.formats.result import NamedResult
from outagefl.study.formats.result_table import METHOD, TableBlock
from outagefl.study.settings import ResolvedStudy


def extended_study(name: str, declared: ResolvedStudy, full: StudyContent) -> StudyContent:
    """Return the content of a study's file as if the experiments of the result ``name`` had its added methods."""
    added = declared.methods_added_to(name)
    if not added:
        return full
    experiments = {each: {"methods+": added} for each in declared.results[name].experiments}
    return {
        **full,
        "named": merge(declared.content.get("named", {}), full.get("named", {})),
        "methods": full["methods"] | {method: declared.content["methods"][method] for method in added},
        "experiments": merge(full["experiments"], experiments),
    }


def extended_result(study: str, name: str, declared: ResolvedStudy, full: StudyContent) -> dict[str, Any]:
    """Return the declaration of a result with a place for its added methods, after those of the paper.

    A table of a single method gets columns for each method, and such a figure gets panels for each.

    Raises:
        ConfigError: The layout has no place for a further method.
    """
    result, added = declared.results[name], declared.methods_added_to(name)
    content = dict(declared.content["results"][name])
    if not added:
        return content
    shown = result.methods or list(dict.fromkeys(shown_methods(result, full["experiments"])))
    if result.methods:
        content["methods"] = [*shown, *added]
    blocks = _blocks_of(result)
    if blocks and not any(map(_lists_methods, blocks)):
        if _combines_methods(blocks[0], shown):
            raise ConfigError(
                f"studies.{study}.add_to.{name}: it groups or pools the paper's methods, and so has no place for "
                f"{added[0]!r}; expected a result that shows each method by itself"
            )
        blocks = [blocks[0].model_copy(update={"columns": [METHOD, *blocks[0].columns]}), *blocks[1:]]
    layouts = [_extended_block(block, shown, added) for block in blocks]
    if result.table:
        content["table"] = layouts[0] | {"beside": layouts[1:]}
    elif layouts:
        content["figure"] = {"bars": layouts}
    elif result.figure and not any(METHOD in names for names in result.figure.places.values()):
        content["figure"] = content["figure"] | {"rows": [*result.figure.rows, METHOD]}
    return content


def _blocks_of(result: NamedResult) -> Sequence[TableBlock]:
    """Return the blocks of a table, or the panels of a figure of bars. Other results have none."""
    if result.table:
        return result.table.blocks
    return result.figure.bars if result.figure else []


def _lists_methods(block: TableBlock) -> bool:
    """Return whether a further method would get rows or columns of its own, with a baseline if they need one."""
    return METHOD in block.columns or (METHOD in block.rows and not isinstance(block.baseline, dict))


def _combines_methods(block: TableBlock, methods: Sequence[str]) -> bool:
    grouped: set[str] = set()
    for groups in block.groups.values():
        grouped.update(*groups.values())
    return METHOD in block.placed or not grouped.isdisjoint(methods)


def _extended_block(block: TableBlock, shown: Sequence[str], added: Sequence[str]) -> dict[str, Any]:
    methods = [*(block.methods or shown), *(added if _lists_methods(block) else ())]
    return {key: value for key, value in block if key in block.model_fields_set} | {"methods": methods}
