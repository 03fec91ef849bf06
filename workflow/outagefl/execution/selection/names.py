"""Find the pieces that the entries of ``--only`` name."""

from collections.abc import Iterable, Sequence
from dataclasses import replace
from difflib import get_close_matches

from outagefl import packaged
from outagefl.errors import ConfigError
from outagefl.execution.selection.entries import OnlyEntry
from outagefl.execution.selection.pieces import Claims, Piece
from outagefl.study.config import read_yaml
from outagefl.study.folders import FULL_SCALE
from outagefl.study.settings import Settings

HEADLINE, PAPERS, APPENDIX, AUDITS = GROUPS = ("headline", "papers", "appendix", "audits")
THEORY = "theory"  # after the name of a study: all its theory checks
FORMS = f"{', '.join(GROUPS)}, a study, or STUDY/NAME with the name of a result, claim or experiment"


def named_pieces(entries: Iterable[str], pieces: Sequence[Piece], settings: Settings, claims: Claims) -> list[Piece]:
    """Return the pieces that any of the entries names, in their given order and with only the selected runs.

    Args:
        entries: Names such as ``headline`` or ``fedswe/table_2``, each with any conditions, see ``OnlyEntry``.
        pieces: All pieces of the plan.
        settings: The resolved configuration.
        claims: The claims of its studies.

    Raises:
        ConfigError: An entry names nothing that this configuration can make.
    """
    chosen: dict[int, set[int]] = {}  # the position of a piece → those of its selected members
    for entry in map(OnlyEntry.parse, entries):
        conditions = entry.conditions  # a malformed condition is reported before an unknown name
        named = {position: piece for position, piece in enumerate(pieces) if entry.name in _names_of(piece)}
        if not named:
            _require_computed(entry.name, pieces, settings, claims)
        if conditions:
            entry.require_runs([member.run for piece in named.values() for member in piece.members])
        for position, piece in named.items():
            for number, member in enumerate(piece.members):
                if entry.admits(member.run):
                    chosen.setdefault(position, set()).add(number)
    narrowed = []
    for position in sorted(chosen):
        piece = pieces[position]
        members = tuple(piece.members[number] for number in sorted(chosen[position]))
        narrowed.append(replace(piece, members=members))
    return narrowed


def _names_of(piece: Piece) -> list[str]:
    extended = [f"{piece.study}/{piece.extends}"] if piece.extends else []
    return extended + selecting_names(
        piece.study, piece.name, is_audit=piece.is_audit, is_appendix=piece.is_appendix, is_headline=piece.is_headline
    )


def selecting_names(
    study: str, name: str, *, is_audit: bool = False, is_appendix: bool = False, is_headline: bool = False
) -> list[str]:
    """Return every name that selects a part of a study. The study's name stands for its paper's main text."""
    if is_audit:
        group = AUDITS
    elif is_appendix:
        group = APPENDIX
    else:
        group = PAPERS
    groups = [group, *([HEADLINE] if is_headline else [])]
    whole_paper = [study] if group == PAPERS else []
    return [*groups, *whole_paper, *(f"{study}/{each}" for each in (name, *groups))]


def _require_computed(name: str, pieces: Sequence[Piece], settings: Settings, claims: Claims) -> None:
    """Raise ConfigError for a name without runs, unless it is a result or claim that needs no training."""
    study, _, part = name.partition("/")
    if declared := settings.study_settings.get(study):
        result, claim = declared.results.get(part), claims.get(study, {}).get(part)
        if result and result.omitted:
            raise ConfigError(f"only: {name} is not reproduced. {result.omitted}")
        if (result and not result.experiments) or (claim and claim.finding) or (part == THEORY and declared.theory):
            return
        if result or claim or part in (*declared.experiments, *GROUPS, ""):
            raise ConfigError(f"only: {name} has no runs at scale {settings.scale}; expected a name that has some")
    elif name in GROUPS:
        raise ConfigError(f"only: {name} has no runs at scale {settings.scale}; expected a name that has some")
    _refuse_packaged_name(study, part, settings)
    valid = {each for piece in pieces for each in _names_of(piece)}
    valid |= {f"{study}/{part}" for study, declared in settings.study_settings.items() for part in declared.results}
    valid |= {f"{study}/{part}" for study, own in claims.items() for part in own}
    valid |= {f"{study}/{THEORY}" for study, declared in settings.study_settings.items() if declared.theory}
    raise ConfigError(f"only: unknown name {name!r}; {_advice(name, valid, settings)}")


def _refuse_packaged_name(study: str, part: str, settings: Settings) -> None:
    """Raise ConfigError with the remedy for the name of a packaged study or result that this configuration lacks."""
    if study not in packaged.config_names(packaged.CONFIG, "studies"):
        return
    if study not in settings.studies:
        raise ConfigError(f"only: the study {study} is not among the configured ones; add --study {study}")
    if part in read_yaml(packaged.CONFIG / "studies" / f"{study}.yaml").get("results", {}):
        raise ConfigError(
            f"only: {study}/{part}: scale {settings.scale} does not make the result {part}; add --scale {FULL_SCALE}"
        )


def _advice(name: str, valid: set[str], settings: Settings) -> str:
    expected = f"expected {FORMS} (studies: {', '.join(settings.studies)})"
    by_spelling = {each.lower(): each for each in sorted(valid)}
    wanted = name.lower().replace(" ", "_")
    nearest = [each for each in by_spelling if each.endswith(f"/{wanted}")] or get_close_matches(wanted, by_spelling)
    if not nearest:
        return expected
    return f"did you mean {' or '.join(repr(by_spelling[each]) for each in nearest)}? Otherwise {expected}"
