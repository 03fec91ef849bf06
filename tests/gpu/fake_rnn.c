// What torch asks cuDNN before it runs a recurrent layer on the fake GPU: its version, and where each weight lies in the one
// buffer that holds them all. The layer itself is computed in recurrent.py. Layers with projections are not supported.
#include <cudnn.h>
#include <stdlib.h>
#include <string.h>

size_t cudnnGetVersion(void) { return CUDNN_VERSION; }
cudnnStatus_t cudnnGetProperty(libraryPropertyType what, int *value) {
  *value = what == MAJOR_VERSION ? CUDNN_MAJOR : what == MINOR_VERSION ? CUDNN_MINOR : CUDNN_PATCHLEVEL;
  return CUDNN_STATUS_SUCCESS;
}

// --- descriptions of tensors; only those of weights are ever read
struct cudnnTensorStruct { cudnnDataType_t type; int rows, columns; };

cudnnStatus_t cudnnCreateTensorDescriptor(cudnnTensorDescriptor_t *tensor) { *tensor = calloc(1, sizeof **tensor); return CUDNN_STATUS_SUCCESS; }
cudnnStatus_t cudnnDestroyTensorDescriptor(cudnnTensorDescriptor_t tensor) { free(tensor); return CUDNN_STATUS_SUCCESS; }
cudnnStatus_t cudnnGetTensorNdDescriptor(cudnnTensorDescriptor_t tensor, int most, cudnnDataType_t *type, int *count, int sizes[], int strides[]) {
  *type = tensor->type;
  *count = 3;
  memcpy(sizes, (int[]){1, tensor->rows, tensor->columns}, 3 * sizeof(int));
  memcpy(strides, (int[]){tensor->rows * tensor->columns, tensor->columns, 1}, 3 * sizeof(int));
  return CUDNN_STATUS_SUCCESS;
}

// --- descriptions of recurrent layers
struct cudnnRNNStruct { cudnnDataType_t type; int gates, directions, inputs, hidden, layers; };

cudnnStatus_t cudnnCreateRNNDescriptor(cudnnRNNDescriptor_t *rnn) { *rnn = calloc(1, sizeof **rnn); return CUDNN_STATUS_SUCCESS; }
cudnnStatus_t cudnnDestroyRNNDescriptor(cudnnRNNDescriptor_t rnn) { free(rnn); return CUDNN_STATUS_SUCCESS; }
cudnnStatus_t cudnnSetRNNDescriptor_v8(cudnnRNNDescriptor_t rnn, cudnnRNNAlgo_t algorithm, cudnnRNNMode_t cell, cudnnRNNBiasMode_t bias,
    cudnnDirectionMode_t direction, cudnnRNNInputMode_t input, cudnnDataType_t type, cudnnDataType_t sums, cudnnMathType_t math,
    int inputs, int hidden, int projected, int layers, cudnnDropoutDescriptor_t dropout, unsigned flags) {
  int gates = cell == CUDNN_LSTM ? 4 : cell == CUDNN_GRU ? 3 : 1;
  *rnn = (struct cudnnRNNStruct){type, gates, direction == CUDNN_BIDIRECTIONAL ? 2 : 1, inputs, hidden, layers};
  return projected && projected != hidden ? CUDNN_STATUS_NOT_SUPPORTED : CUDNN_STATUS_SUCCESS;
}

// --- The buffer holds the matrices of all layers, and then their biases. Each direction counts as a layer, and has a part for
// each gate's input, and then one for each gate's hidden state.
static size_t bytes(cudnnRNNDescriptor_t rnn) { return rnn->type == CUDNN_DATA_DOUBLE ? 8 : rnn->type == CUDNN_DATA_FLOAT ? 4 : 2; }
static int parts(cudnnRNNDescriptor_t rnn) { return rnn->layers * rnn->directions * 2 * rnn->gates; }
static int columns(cudnnRNNDescriptor_t rnn, int part) {
  if (part / rnn->gates % 2) return rnn->hidden;
  return part / (2 * rnn->gates) < rnn->directions ? rnn->inputs : rnn->directions * rnn->hidden;
}
static size_t matrix_at(cudnnRNNDescriptor_t rnn, int part) {
  return part ? matrix_at(rnn, part - 1) + bytes(rnn) * rnn->hidden * columns(rnn, part - 1) : 0;
}
static size_t bias_at(cudnnRNNDescriptor_t rnn, int part) { return matrix_at(rnn, parts(rnn)) + bytes(rnn) * rnn->hidden * part; }

cudnnStatus_t cudnnGetRNNWeightSpaceSize(cudnnHandle_t handle, cudnnRNNDescriptor_t rnn, size_t *size) {
  *size = bias_at(rnn, parts(rnn));
  return CUDNN_STATUS_SUCCESS;
}
cudnnStatus_t cudnnGetRNNWeightParams(cudnnHandle_t handle, cudnnRNNDescriptor_t rnn, int layer, size_t size, const void *buffer, int place,
    cudnnTensorDescriptor_t matrix_is, void **matrix, cudnnTensorDescriptor_t bias_is, void **bias) {
  int part = layer * 2 * rnn->gates + place;
  if (matrix_is) *matrix_is = (struct cudnnTensorStruct){rnn->type, rnn->hidden, columns(rnn, part)};
  if (matrix) *matrix = (char *)buffer + matrix_at(rnn, part);
  if (bias_is) *bias_is = (struct cudnnTensorStruct){rnn->type, rnn->hidden, 1};
  if (bias) *bias = (char *)buffer + bias_at(rnn, part);
  return CUDNN_STATUS_SUCCESS;
}
cudnnStatus_t cudnnGetRNNTempSpaceSizes(cudnnHandle_t handle, cudnnRNNDescriptor_t rnn, cudnnForwardMode_t mode, cudnnRNNDataDescriptor_t x,
    size_t *working, size_t *reserve) {
  if (working) *working = 1024;
  if (reserve) *reserve = 1024;
  return CUDNN_STATUS_SUCCESS;
}
