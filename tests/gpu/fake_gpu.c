// A GPU that computes nothing, for a machine without one. Preloaded, it stands before NVIDIA's libraries, so that all of
// torch's own code for CUDA runs: checks, memory, streams, launches. Its memory is ordinary memory. What kernels would have
// written there, emulation.py computes. Functions that are not here succeed without doing anything (build.py).
//
// FAKE_GPU_DRIVER: the CUDA version of its driver, 13000. FAKE_GPU_CHIP: its compute capability, 80. FAKE_GPU_MB: its memory.
// FAKE_GPU_BUSY: how many requests for memory it refuses at first, as if another process had it in exclusive mode.
// FAKE_GPU_HOLLOW: its memory is counted but never written, so it may be larger than the machine's. All of it reads as zero.
//
// Some kernels of cuDNN and cuBLASLt read 16 bytes at a time, and neither torch nor the library checks their arguments. Here every
// such call with a misaligned argument is a fault. As on a real GPU, the call succeeds, and all later work of the process fails.
#include <cuda_runtime_api.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/mman.h>

#define PAGE 4096
#define MEMORY ((char *)(1L << 44)) // addresses from here on are the GPU's

const int fake_gpu = 1; // by which a process knows that it has this GPU

static cudaError_t fault; // of a kernel; it stays
static char *unused = MEMORY;
static size_t used;
static _Thread_local cudaError_t last;
static _Thread_local dim3 grid, block;

static long setting(const char *name, long otherwise) { return getenv(name) ? atol(getenv(name)) : otherwise; }
static size_t size(void) { return setting("FAKE_GPU_MB", 4096) << 20; }
static cudaError_t fail(cudaError_t error) { return last = error; }

static int require_aligned(const void **addresses, size_t count) {
  while (count--) if ((size_t)addresses[count] % 16) fault = cudaErrorMisalignedAddress;
  return 0;
}
#define ALIGNED(...) require_aligned((const void *[]){__VA_ARGS__}, sizeof((const void *[]){__VA_ARGS__}) / sizeof(void *))

// --- the device
cudaError_t cudaDriverGetVersion(int *version) { *version = setting("FAKE_GPU_DRIVER", 13000); return cudaSuccess; }
cudaError_t cudaGetDeviceCount(int *count) {
  const char *visible = getenv("CUDA_VISIBLE_DEVICES");
  *count = !visible || *visible;
  if (setting("FAKE_GPU_DRIVER", 13000) < 13000) return fail(cudaErrorInsufficientDriver);
  return *count ? cudaSuccess : fail(cudaErrorNoDevice);
}
int cuCtxGetCurrent(void **context) { *context = &used; return 0; }
cudaError_t cudaGetDevice(int *device) { *device = 0; return cudaSuccess; }
cudaError_t cudaGetDeviceProperties(struct cudaDeviceProp *found, int device) {
  long chip = setting("FAKE_GPU_CHIP", 80);
  *found = (struct cudaDeviceProp){.name = "Fake GPU", .major = chip / 10, .minor = chip % 10, .totalGlobalMem = size(),
    .multiProcessorCount = 100, .warpSize = 32, .maxThreadsPerBlock = 1024, .maxThreadsDim = {1024, 1024, 64},
    .maxGridSize = {2147483647, 65535, 65535}, .maxThreadsPerMultiProcessor = 2048, .regsPerBlock = 65536,
    .sharedMemPerBlock = 48 << 10, .sharedMemPerBlockOptin = 160 << 10, .sharedMemPerMultiprocessor = 160 << 10};
  return cudaSuccess;
}
cudaError_t cudaDeviceGetAttribute(int *value, enum cudaDeviceAttr what, int device) {
  long chip = setting("FAKE_GPU_CHIP", 80);
  *value = what == cudaDevAttrComputeCapabilityMajor ? chip / 10 : what == cudaDevAttrComputeCapabilityMinor ? chip % 10 : 1024;
  return cudaSuccess;
}
cudaError_t cudaGetLastError(void) { cudaError_t error = cudaPeekAtLastError(); last = cudaSuccess; return error; }
cudaError_t cudaPeekAtLastError(void) { return fault ? fault : last; }
cudaError_t cudaDeviceSynchronize(void) { return fault; }
cudaError_t cudaStreamSynchronize(cudaStream_t stream) { return fault; }
const char *cudaGetErrorString(cudaError_t error) {
  if (error == cudaErrorMisalignedAddress) return "misaligned address";
  if (error == cudaErrorDevicesUnavailable) return "CUDA-capable device(s) is/are busy or unavailable";
  return error == cudaErrorNoKernelImageForDevice ? "no kernel image is available for execution on the device" : "an error";
}
const char *cudaGetErrorName(cudaError_t error) { return "cudaError"; }

// --- memory
cudaError_t cudaMalloc(void **at, size_t bytes) {
  static long refused;
  if (refused++ < setting("FAKE_GPU_BUSY", 0)) return fail(cudaErrorDevicesUnavailable);
  if (used + bytes > size()) return fail(cudaErrorMemoryAllocation);
  size_t *page = mmap(unused, bytes + PAGE, PROT_READ | PROT_WRITE, MAP_PRIVATE | MAP_ANONYMOUS | MAP_NORESERVE | MAP_FIXED, -1, 0);
  if (page == MAP_FAILED) return fail(cudaErrorMemoryAllocation);
  used += *page = bytes;
  unused += (bytes + 2 * PAGE - 1) / PAGE * PAGE;
  *at = (char *)page + PAGE;
  return cudaSuccess;
}
cudaError_t cudaFree(void *at) {
  if (!at) return cudaSuccess;
  size_t *page = (size_t *)((char *)at - PAGE);
  used -= *page;
  munmap(page, *page + PAGE);
  return cudaSuccess;
}
cudaError_t cudaHostAlloc(void **at, size_t bytes, unsigned flags) { *at = aligned_alloc(PAGE, (bytes + PAGE - 1) / PAGE * PAGE); return cudaSuccess; }
cudaError_t cudaFreeHost(void *at) { free(at); return cudaSuccess; }
cudaError_t cudaMemGetInfo(size_t *unoccupied, size_t *total) { *total = size(); *unoccupied = *total - used; return cudaSuccess; }
cudaError_t cudaPointerGetAttributes(struct cudaPointerAttributes *found, const void *at) {
  int here = (const char *)at >= MEMORY && (const char *)at < unused;
  *found = (struct cudaPointerAttributes){.type = here ? cudaMemoryTypeDevice : cudaMemoryTypeUnregistered, .devicePointer = here ? (void *)at : NULL};
  return cudaSuccess;
}
static int is_hollow(const char *at) { return at >= MEMORY && at < unused && setting("FAKE_GPU_HOLLOW", 0); }
cudaError_t cudaMemcpy(void *to, const void *from, size_t bytes, enum cudaMemcpyKind kind) {
  if (!is_hollow(to)) memmove(to, from, bytes);
  return fault;
}
cudaError_t cudaMemset(void *at, int value, size_t bytes) {
  if (!is_hollow(at)) memset(at, value, bytes);
  return cudaSuccess;
}
cudaError_t cudaMemcpyAsync(void *to, const void *from, size_t bytes, enum cudaMemcpyKind kind, cudaStream_t stream) { return cudaMemcpy(to, from, bytes, kind); }
cudaError_t cudaMemsetAsync(void *at, int value, size_t bytes, cudaStream_t stream) { return cudaMemset(at, value, bytes); }

// --- kernels
cudaError_t cudaFuncGetAttributes(struct cudaFuncAttributes *found, const void *kernel) {
  int chip = setting("FAKE_GPU_CHIP", 80);
  *found = (struct cudaFuncAttributes){.maxThreadsPerBlock = 1024, .numRegs = 32, .ptxVersion = chip, .binaryVersion = chip};
  return cudaSuccess;
}
cudaError_t cudaOccupancyMaxActiveBlocksPerMultiprocessorWithFlags(int *blocks, const void *kernel, int threads, size_t shared, unsigned flags) {
  *blocks = 2;
  return cudaSuccess;
}
unsigned __cudaPushCallConfiguration(dim3 blocks, dim3 threads, size_t shared, void *stream) { grid = blocks; block = threads; return 0; }
cudaError_t __cudaPopCallConfiguration(dim3 *blocks, dim3 *threads, size_t *shared, void *stream) {
  *blocks = grid; *threads = block; *shared = 0; *(void **)stream = NULL;
  return cudaSuccess;
}
cudaError_t cudaLaunchKernel(const void *kernel, dim3 blocks, dim3 threads, void **arguments, size_t shared, cudaStream_t stream) {
  if (setting("FAKE_GPU_CHIP", 80) < 75) return fail(cudaErrorNoKernelImageForDevice);
  unsigned long together = (unsigned long)threads.x * threads.y * threads.z;
  int fits = blocks.x && blocks.y && blocks.z && blocks.y < 65536 && blocks.z < 65536 && together && together <= 1024;
  return fits ? cudaSuccess : fail(cudaErrorInvalidConfiguration);
}
cudaError_t __cudaLaunchKernel(cudaKernel_t kernel, dim3 blocks, dim3 threads, void **arguments, size_t shared, cudaStream_t stream) {
  return cudaLaunchKernel(kernel, blocks, threads, arguments, shared, stream);
}

// --- cuBLAS
int cublasLtMatmulAlgoGetHeuristic(void *h, void *a, void *b, void *c, void *d, void *e, void *f, int most, char *result, int *count) {
  memset(result, 0, 96); // status: success
  *count = 1;
  return 0;
}

#define BIAS_POINTER 8
int cublasLtMatmulDescSetAttribute(void *product, int what, const void **value, size_t bytes) { return what == BIAS_POINTER ? ALIGNED(*value) : 0; }

// --- cuDNN: batch normalisation
int cudnnBatchNormalizationForwardTrainingEx(void *h, int mode, int operations, void *alpha, void *beta, void *x_is, void *x, void *z_is, void *z,
    void *y_is, void *y, void *weight_is, void *weight, void *bias, double momentum, void *mean, void *variance) {
  return ALIGNED(x, y, weight, bias, mean, variance);
}
int cudnnBatchNormalizationForwardInference(void *h, int mode, void *alpha, void *beta, void *x_is, void *x, void *y_is, void *y,
    void *weight_is, void *weight, void *bias, void *mean, void *variance) {
  return ALIGNED(x, y, weight, bias, mean, variance);
}
int cudnnBatchNormalizationBackwardEx(void *h, int mode, int operations, void *a, void *b, void *c, void *d, void *x_is, void *x, void *y_is, void *y,
    void *dy_is, void *dy, void *dz_is, void *dz, void *dx_is, void *dx, void *weight_is, void *weight) {
  return ALIGNED(x, dy, dx, weight);
}

// --- cuDNN: an algorithm and the size of its working memory
#define CHOICE(name) int name(void *h, void *a, void *b, void *c, void *d, int most, int *count, int *result) { \
  memset(result, 0, 48); /* status: success */ \
  *count = result[0] = result[6] = 1; /* algorithm 1, deterministic */ \
  result[7] = 3; /* float32 */ \
  return 0; }
#define SIZE(name, ...) int name(void *h, __VA_ARGS__, size_t *bytes) { *bytes = 1024; return 0; }
CHOICE(cudnnGetConvolutionForwardAlgorithm_v7)
CHOICE(cudnnGetConvolutionBackwardDataAlgorithm_v7)
CHOICE(cudnnGetConvolutionBackwardFilterAlgorithm_v7)
SIZE(cudnnGetConvolutionForwardWorkspaceSize, void *a, void *b, void *c, void *d, int e)
SIZE(cudnnGetConvolutionBackwardDataWorkspaceSize, void *a, void *b, void *c, void *d, int e)
SIZE(cudnnGetConvolutionBackwardFilterWorkspaceSize, void *a, void *b, void *c, void *d, int e)
SIZE(cudnnGetBatchNormalizationTrainingExReserveSpaceSize, int a, int b, void *c, void *d)
SIZE(cudnnGetBatchNormalizationForwardTrainingExWorkspaceSize, int a, int b, void *c, void *d, void *e, void *f, void *g)
SIZE(cudnnGetBatchNormalizationBackwardExWorkspaceSize, int a, int b, void *c, void *d, void *e, void *f, void *g, void *i, void *j)
