"""What the names of columns suggest. A name alone never gives a column a role: it only leads to a question."""

import re

LABEL_WORDS = {
    *("label", "class", "category", "target", "y", "gt", "truth", "annotation", "tag", "outcome"),
    *("diagnosis", "dx", "finding", "disease", "grade", "level", "species", "breed"),
}
USER_WORDS = {"user", "subject", "client", "patient", "participant", "person", "writer", "device"}
IDENTIFIER_WORDS = {"id", "index", "idx", "row", "rowid", "rownames", "unnamed"}
NUMBER_WORDS = {"no", "nr", "num", "number"}
FILE_WORDS = {"image", "img", "file", "filename", "path", "name"}
# Columns with these words describe a file or its origin, and not what the image shows.
METADATA_WORDS = {
    *("width", "height", "size", "bytes", "channels", "format", "mode", "date", "time", "timestamp", "year"),
    *("source", "url", "license", "licence", "author", "photographer", "credit", "copyright", "camera"),
    *("split", "fold", "annotator"),
}


def words_of(name: str) -> set[str]:
    """Return the words of a name such as ``ClassId`` or ``image_labels``, in lower case and without digits."""
    return {word.lower() for word in re.findall(r"[A-Z]?[a-z]+|[A-Z]+(?![a-z])|[^\W\d_]+", name)}


def suggests(name: str, vocabulary: set[str]) -> bool:
    """Return whether a name has one of these words, in the singular or the plural."""
    return any(not vocabulary.isdisjoint((word, word.removesuffix("s"))) for word in words_of(name))


def suggests_identifier(name: str) -> bool:
    """Return whether a name is like ``id``, ``sample_id``, ``Row No.`` or ``#``, but not like ``price_index``."""
    words = words_of(name)
    if name == "#" or "id" in words:
        return True
    return bool(words) and words <= {*IDENTIFIER_WORDS, *NUMBER_WORDS, "sample", "record", "serial", "line"}


def suggests_user(name: str) -> bool:
    """Return whether a name is like ``subject`` or ``client_id``, but not like ``patient_age``."""
    return bool(words := words_of(name) - {"id", *NUMBER_WORDS}) and words <= USER_WORDS
