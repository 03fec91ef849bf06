"""The model of an entry in ``sources.yaml``, the catalog of sources."""

from typing import Annotated, Literal, Self

from pydantic import BeforeValidator, Field, StrictBool, TypeAdapter, model_validator

from outagefl.study.formats.base import BadKeyError, FileModel, Some, Unset
from outagefl.study.spec import Count, Index

# A Literal alone would also accept 1, even in strict mode.
OnlyTrue = Annotated[Literal[True], BeforeValidator(TypeAdapter(StrictBool).validate_python)]
Url = Annotated[str, Field(pattern="^https?://", description="a URL that begins with https:// or http://")]
Digest = Annotated[str, Field(pattern="^sha256:[0-9a-f]{64}$", description="sha256: followed by 64 hex digits")]


class Download(FileModel):
    """A single download, with either bytes or bytes_at_most."""

    name: str = Field(pattern="^[^/]+$", description="a file name without folders")
    urls: Some[Url] = Field(description="mirrors, tried in order")
    bytes: Count | Unset = Field(
        default=None, description="the size of the file in bytes, left out where it is not published"
    )
    bytes_at_most: Count | Unset = Field(
        default=None, description="the largest size in bytes that a download may have, given in place of bytes"
    )
    checksum: str = Field(
        pattern="^(md5:[0-9a-f]{32}|sha256:[0-9a-f]{64}|git-blob:[0-9a-f]{40})$",
        description="md5:, sha256: or git-blob: followed by the digest in lower-case hex",
    )

    @model_validator(mode="after")
    def _has_one_size(self) -> Self:
        self.require_one("bytes", "bytes_at_most")
        return self


class File(Download):
    """A file with either bytes or bytes_at_most."""

    members: Some[Download] | Unset = Field(
        default=None, description="the files that are read from this zip file; downloaded if no mirror serves the whole"
    )


class Images(FileModel):
    """Of a data set: shape of an image, number of classes, of training and of test images as published."""

    shape: list[Count] = Field(min_length=3, max_length=3, description="height, width and channels")
    classes: int = Field(ge=2)
    train: Count
    test: Index
    writers: Count | Unset = None


class Source(FileModel):
    """Either files to download, bundled: true, or local_only."""

    title: str
    bundled: OnlyTrue | Unset = Field(default=None, description="true: comes with a package, nothing is downloaded")
    local_only: str = Field(default="", description="how to get the file or folder whose path the user gives")
    optional: OnlyTrue | Unset = Field(default=None, description="true: without a local path, its runs are left out")
    files: Some[File] | Unset = None
    images: Images | Unset = None
    content: Digest | Unset = Field(
        default=None, description="the digest of the decoded download of a data set, as under data_digest in run.json"
    )
    published: dict[str, list[float]] = Field(default={}, description="not read; catalogs of release 0.1.0 have it")
    licence: str
    citation: str
    note: str = ""

    @model_validator(mode="after")
    def _has_one_origin(self) -> Self:
        self.require_one("files", "bundled", "local_only")
        if self.optional and not self.local_only:
            raise BadKeyError("optional", self.optional, "this key only beside local_only")
        if self.content and not self.files:
            raise BadKeyError("content", self.content, "this key only beside files")
        return self
