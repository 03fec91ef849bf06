"""Refuse settings of Snakemake under which jobs would not work directly in the project folder.

Jobs read and write the run cache without declaring its files. Snakemake therefore cannot copy these files to a node
or a storage provider, and the workflow would fail only after the training.
"""

from typing import Any

from snakemake_interface_executor_plugins.registry import ExecutorPluginRegistry
from snakemake_interface_executor_plugins.settings import SharedFSUsage

from outagefl.errors import ConfigError

NEEDED = (
    SharedFSUsage.PERSISTENCE,
    SharedFSUsage.INPUT_OUTPUT,
    SharedFSUsage.SOFTWARE_DEPLOYMENT,
    SharedFSUsage.SOURCES,
)


def require_shared_files(executor: str, storage: Any) -> None:
    """Raise ConfigError, naming all keys to remove, unless jobs will use the project folder itself.

    Args:
        executor: The name of the executor plug-in. In a dry run, it is the one that the real run would use.
        storage: Snakemake's storage settings, or its parsed options, which have the same attributes.
    """
    faults: dict[str, str] = {}
    if ExecutorPluginRegistry().get_plugin(executor).common_settings.implies_no_shared_fs:
        faults["executor"] = f"executor: {executor} assumes that there is no shared file system"
    if provider := storage.default_storage_provider:
        faults["default-storage-provider"] = f"default-storage-provider: {provider} makes jobs work on copies of files"
    lacking = [usage.item_to_choice() for usage in NEEDED if usage not in storage.shared_fs_usage]
    if lacking:
        faults["shared-fs-usage"] = f"shared-fs-usage lacks {', '.join(lacking)}"
    if faults:
        raise ConfigError(
            f"{'; '.join(faults.values())}. Jobs must work in the project folder itself, on a file system that all "
            f"nodes share. Remove {' and '.join(faults)} from your profile or from Snakemake's options "
            '(docs/how_to/cluster.md, "Disk space")'
        )
