# The partitions of your cluster. Replace names and limits by those that `sinfo` and `scontrol show partition` show. Every job goes
# to the partition that fits it best. Jobs without a GPU avoid those with GPUs. Time and memory are cut to the limits here and
# to those that `sinfo` shows. If your account or QOS has lower ones, enter these.
partitions:
  cpu:
    max_runtime: 1440 # minutes
    max_mem_mb: 64000 # a job's memory
    max_threads: 32
  gpu:
    max_runtime: 1440
    max_mem_mb: 64000
    max_threads: 32
    max_gpu: 2 # GPUs of a job. Without this line no GPU job comes here. Remove it if Slurm does not hand out GPUs (no gres)
    # available_gpu_models: [a100] # for jobs that ask for a `gpu_model`
