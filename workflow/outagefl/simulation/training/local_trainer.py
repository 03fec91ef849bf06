"""Local training and evaluation of clients, in place on their rows of the model matrix."""

import logging
import math
from collections.abc import Callable, Sequence
from dataclasses import replace
from functools import cached_property, partial
from typing import Any

import numpy as np
import torch
from numpy.typing import NDArray
from torch import Tensor, nn

from outagefl.data.global_random import seeded
from outagefl.data.image_data import PreparedData
from outagefl.errors import ConfigError, InputError, TrainingError
from outagefl.simulation.objective import Objective
from outagefl.simulation.objectives.classification import BY_ACCURACY
from outagefl.simulation.scenario.partitions import Partition
from outagefl.simulation.training import objective_check, scoring
from outagefl.simulation.training.backends.autograd import Autograd
from outagefl.simulation.training.backends.interface import Backend, Ids, Pixels, Setup, Term, Work
from outagefl.simulation.training.backends.threaded import Divisible, Threaded
from outagefl.simulation.training.batches import Feed, ImageLoader
from outagefl.simulation.training.devices import torch_seed
from outagefl.simulation.training.dropout import Dropout
from outagefl.simulation.training.memory_format import agrees_in_channels_last
from outagefl.simulation.training.network import (
    FlatNetwork,
    describe_batch,
    first_outputs,
    layers_met,
    other_type,
    takes_channels_last,
)
from outagefl.simulation.training.network_probe import warnings_about
from outagefl.simulation.training.optimisers import make_optimiser, step_size
from outagefl.simulation.training.own_functions.trial import Trial, trial_batch
from outagefl.simulation.training.precision import trained_in
from outagefl.simulation.training.recognition.chain import Chain, UnsupportedError
from outagefl.simulation.training.recognition.recognise import recognise
from outagefl.study.spec import Training

log = logging.getLogger(__name__)

BACKENDS = ("auto", "autograd")  # the values of the setting ``backend``
NUMBERS_IN_CACHE = 1 << 22  # convolutions are slower when a layer's output has more numbers
NUMBERS_ON_GPU = 1 << 26  # the limit for a layer's output on a GPU; 256 MiB keep any GPU busy
TRIAL_SAMPLES = 3  # the number of samples on which a network is tested before training
MOST_IMAGES = 1 << 10  # the largest batch in evaluation; larger ones are no faster, however small the network is


class LocalTrainer:
    """Trains clients on their own samples, and evaluates models.

    A client's round has two parts:

    1. Draw its batches and dropout masks, and seed the network's other random layers.
    2. For every batch, compute the gradient of the loss, clip it, add the rule's gradient term if there is one, and
       take an optimiser step. A back end does this: either ``autograd`` or, with ``auto``, the fastest one that
       supports the network.

    The result does not depend on other clients. It depends only on the client's model and optimiser state, the seed,
    the round and, if the order of samples continues across rounds, the number of rounds that the client has trained.

    Attributes:
        objective: The loss and the metrics. An evaluation returns the v values in ``objective.names``.
        chance_values: These values for a model that has learned nothing.
        warnings: Descriptions of suspicious properties of the network, the objective and a rule's local training.
        on_warning: Is called with each warning that arises during training.
        trial_outputs: Some outputs of the untrained network, unless the run classifies by accuracy or predicts tokens.
        setup: The network, data and options that all clients of the run share.
    """

    stacks = False  # whether training several clients in one call is faster than one by one

    def __init__(
        self,
        module: nn.Module,
        data: PreparedData,
        partition: Partition,
        seed: int,
        device: torch.device,
        *,
        backend: str = "auto",
        objective: Objective = BY_ACCURACY,
        **training: Any,
    ) -> None:
        if backend not in BACKENDS:
            raise ConfigError(f"backend: found {backend!r}, expected {' or '.join(BACKENDS)}")
        self.data, self.partition, self.seed, self.device = data, partition, seed, device
        self.objective = objective
        self.warnings: list[str] = []
        self.on_warning: Callable[[str], None] = lambda _: None
        self.trial_outputs: Tensor | None = None
        self.options = Training(**training)
        self._optimiser = make_optimiser(self.options)
        _check_samples(data, self.options)
        is_plain = backend == "autograd" or not scoring.has_fast_loss(objective)
        # A GPU's plain path has PyTorch's default layout, so that it avoids the fast path's kernels.
        load = ImageLoader(data, device, takes_channels_last(module) and (device.type == "cpu" or not is_plain))
        chosen = np.linspace(0, len(data.y_train) - 1, TRIAL_SAMPLES).astype(np.int64)
        samples, targets = load.plain(data.x_train, chosen), load.labels(data.y_train, chosen)
        self.chance_values = self._checked(module.to(device), samples, targets, load)
        self.network = FlatNetwork(module, samples)
        may_try = backend == "auto" and device.type == "cpu" and data.x_train.dtype == np.uint8
        if may_try and not takes_channels_last(module) and agrees_in_channels_last(module, samples):
            load = ImageLoader(data, device, channels_last=True)
        self._no_state = torch.empty(0, len(self.network.trained), device=device)
        self._feed = Feed(data, partition, seed, self.options, load)
        self._samples = samples
        self.setup = setup = Setup(
            network=self.network,
            data=data,
            options=self.options,
            optimiser=self._optimiser,
            load=load,
            feed=self._feed,
            dropout=Dropout(module, samples, seed),
            numbers=trained_in(self.options.precision, device),
            at_once=images_at_once(module, samples),
            evaluation_seed=torch_seed(seed, "evaluation") // 2,  # leaves room for a batch's offset
            objective=self.objective,
        )
        self._autograd = Autograd(setup)
        self.backend, self._backend_setup = (self._autograd, setup) if is_plain else self._fastest()
        self.stacks = self.stacks or self.backend.stacks
        self._worker = self._evaluator = _on_threads(self.backend, self._backend_setup)
        if objective != BY_ACCURACY and not is_plain:
            self._evaluator = _on_threads(self._autograd, setup)

    def _checked(self, module: nn.Module, samples: Tensor, targets: Tensor, load: ImageLoader) -> list[float]:
        """Prepare the network and try it with the objective. Return the values of a model that has learned nothing."""
        objective, data = self.objective, self.data
        objective_check.check_targets(objective, data)
        if converted := other_type(module):
            self.warnings.append(f"the network has parameters of type {converted}; it is trained in float32")
        found = first_outputs(module, samples.clone(), torch_seed(self.seed, "init", 1))
        if objective.targets == "classes":
            objective_check.check_label_numbers(data, found)
        given = describe_batch(samples)
        outputs = objective_check.checked_outputs(objective.targets, len(data.classes), found, targets, given)
        chance = [1 / len(data.classes), math.log(len(data.classes))] if objective == BY_ACCURACY else None
        if chance is None:
            batch = outputs, targets  # the logits of more sequences may not fit in memory
            if data.targets != "tokens":
                batch = trial_batch(module, data, load, outputs.shape[1:])
                self.trial_outputs = batch[0]
            elif outputs.shape[1:] == (targets.shape[1],) * 2:  # a function could take the steps for the vocabulary
                batch = outputs[:, :-1], targets[:, :-1]
            trial = Trial(module, data, *batch)
            with seeded(0, self.device):
                trial.require_single_output(objective.loss, samples, targets)
                self.objective = trial.fitted(objective)
                objective_check.check_functions(self.objective, data, *batch)
                self.warnings += trial.warnings_about(objective, self.objective)
                chance = objective_check.chance_values(self.objective, data, outputs.shape[1:], outputs)
        self.warnings += warnings_about(module, self.objective, samples, targets, outputs, len(data.classes))
        return chance

    @cached_property
    def chain(self) -> Chain:
        """The network as the fast back ends take it. Raises UnsupportedError, with the reason, if it is no chain."""
        return recognise(self.network.module, self._samples, self.options.batch_size)

    def _fastest(self) -> tuple[Backend, Setup]:
        try:
            setup = replace(self.setup, chain=self.chain, dropout=Dropout(self.chain.layers, self._samples, self.seed))
            return self._fast_backend(setup), setup
        except UnsupportedError as reason:
            log.debug("autograd trains the network, because %s", reason)
            return self._autograd, self.setup

    def _fast_backend(self, setup: Setup) -> Backend:
        from outagefl.simulation.training.backends import compiled  # noqa: PLC0415 (analysis imports engines, and needs no LLVM)

        compiled.require_support(self.chain, setup)
        if not compiled.is_available(self.chain):
            raise UnsupportedError("the kernels do not compile on this machine")
        return compiled.Compiled(setup)

    def warn(self, warning: str) -> None:
        """Add a warning that arises during training, unless the run has it already."""
        if warning not in self.warnings:
            self.warnings.append(warning)
            self.on_warning(warning)

    def optimiser_states(self, clients: int) -> Tensor:
        """Return the clients' initial optimiser states, (clients, s, p), with s values for each of p parameters."""
        return torch.zeros(clients, self._optimiser.state_size, len(self.network.trained), device=self.device)

    def train(
        self,
        rows: Sequence[Tensor],
        clients: NDArray[np.int64],
        round_number: int | NDArray[np.int64],
        rounds_done: NDArray[np.int64],
        states: Sequence[Tensor] | None = None,
        terms: Sequence[Term | None] | None = None,
        steps: NDArray[np.int64] | None = None,
        extra_rounds: NDArray[np.int64] | None = None,
    ) -> NDArray[np.float64]:
        """Train k clients for one round each, changing their models in place.

        Args:
            rows: The clients' models, k tensors (d,).
            clients: The clients' indices, (k,).
            round_number: The round, either one for all clients or one for each, (k,).
            rounds_done: How many rounds each client has trained in before, (k,).
            states: The states of their optimisers, k tensors (s, p), which also change in place. Without them every
                optimiser starts afresh.
            terms: What the method adds to each client's gradients.
            steps: How many of its round's batches each client trains on, (k,). By default it takes all.
            extra_rounds: How many more rounds' worth of batches each client then trains on, (k,).

        Returns:
            The sum of the step sizes of each client, (k,).

        Raises:
            TrainingError: A client's model is no longer finite.
        """
        round_numbers = np.full(clients.shape, round_number)
        keeps_states = states is not None
        if states is None:
            states = self._new_states(len(clients))
        work = []  # all batches are drawn first, so that drawing does not evict training data from the CPU's caches
        dropout, chain = self._backend_setup.dropout, self._backend_setup.chain
        limits = [None] * len(clients) if steps is None else steps.tolist()
        extras = np.zeros_like(clients) if extra_rounds is None else extra_rounds
        numbers = (each.tolist() for each in (clients, round_numbers, rounds_done, extras))
        columns = zip(rows, states, terms or [None] * len(clients), limits, *numbers, strict=True)
        for row, state, term, limit, client, number, done, extra in columns:
            portion = self._feed.portion(client, number, done, limit)
            if extra:
                portion = self._feed.lengthened(portion, client, number, extra)
            sizes, rate = portion.sizes, step_size(self.options, number)
            draws = partial(dropout.draws, client, number, sum(sizes))
            masks = partial(dropout.masks_by_step, client, number, sizes)
            steps_before = self.steps(client) * done if keeps_states else 0
            seed = partial(torch_seed, self.seed, "forward", client, number)
            if chain and chain.has_functional_dropout:
                draws = partial(dropout.functional_draws, seed(), sizes)
            work.append(Work(row, state, portion, rate, steps_before, draws, masks, term, seed))
        busy = [place for place, one in enumerate(work) if len(one.portion.batches)]
        sums = self._worker.train([work[place] for place in busy])
        self._require_finite(sums, clients[busy], "the model is not finite after training in", round_numbers[busy])
        return np.array([len(one.portion.batches) * one.step_size for one in work], dtype=np.float64)

    def steps(self, client: int) -> int:
        """The number of batches in a whole round of the client."""
        return self._feed.steps(client)

    def _new_states(self, clients: int) -> Sequence[Tensor]:
        return self.optimiser_states(clients).unbind() if self._optimiser.state_size else [self._no_state] * clients

    def evaluate(
        self, models: Tensor | Sequence[Tensor], clients: NDArray[np.int64], round_number: int
    ) -> NDArray[np.float64]:
        """Measure the models of the clients (k,) on their own test samples, and return the values as (v, k).

        Raises TrainingError when a client's loss is not finite.
        """
        if not len(clients):
            return np.empty((len(self.objective.names), 0))
        rows = [models[client] for client in clients.tolist()]
        own = [self.partition.test[client] for client in clients.tolist()]
        results = self.measure_each(rows, own)
        round_numbers = np.full(len(clients), round_number)
        self._require_finite(
            results[:, 1].tolist(), clients, "the loss is not finite at the evaluation after", round_numbers
        )
        return results.T.cpu().numpy()

    def measure_each(self, rows: Sequence[Tensor], chosen: Sequence[Ids]) -> Tensor:
        """Measure each of k models (d,) on test samples of its own, and return float64 (k, v)."""
        return self._evaluator.measure_each(rows, self.data.x_test, self.data.y_test, chosen)

    def measure(self, row: Tensor, x: Pixels, y: Ids, chosen: Ids | None = None) -> Tensor:
        """Like ``measure_many`` for a single model ``row`` (d,). Return float64 (v,)."""
        return self.measure_many([row], x, y, chosen)[0]

    def measure_many(self, rows: Sequence[Tensor], x: Pixels, y: Ids, chosen: Ids | None = None) -> Tensor:
        """Evaluate k models on the same samples, and return float64 (k, v). A loss that is not finite raises no error.

        Args:
            rows: The models, k tensors (d,).
            x: The samples of a data set.
            y: Their targets.
            chosen: The indices of the samples to use. By default all are used.
        """
        chosen = np.arange(len(y)) if chosen is None else chosen
        return self._evaluator.measure(rows, x, y, chosen)

    def measure_samples(self, row: Tensor, x: Pixels, y: Ids, chosen: Ids | None = None) -> NDArray[np.float64]:
        """Return a model's score and loss on each of n samples, (2, n). The score is NaN unless it is a plain mean."""
        chosen = np.arange(len(y)) if chosen is None else chosen
        return self._autograd.measure_samples(row, x, y, chosen).double().cpu().numpy()

    def predict(self, row: Tensor, chosen: Ids) -> Tensor:
        """Return a model's outputs for some test samples, or for sequences the most likely token at each position."""
        reduce = partial(torch.argmax, dim=-1) if self.objective.targets == "tokens" else torch.detach
        return self._autograd.predict(row, self.data.x_test, self.data.y_test, chosen, reduce)

    def _require_finite(
        self, values: Sequence[float], clients: NDArray[np.int64], what: str, round_numbers: NDArray[np.int64]
    ) -> None:
        """Raise TrainingError for the first client whose value is not finite."""
        for place, value in enumerate(values):
            if not math.isfinite(value):
                raise TrainingError(
                    f"client {clients[place]}: {what} round {round_numbers[place]} "
                    f"(learning_rate {self.options.learning_rate}; a smaller one may help)"
                )


def _on_threads(backend: Backend, setup: Setup) -> Backend:
    return Threaded(backend, setup) if setup.load.device.type == "cpu" and isinstance(backend, Divisible) else backend


def _check_samples(data: PreparedData, options: Training) -> None:
    """Raise an error for training samples of a type that no back end takes, or that cannot be augmented."""
    x, count = data.x_train, len(data.y_train)
    if x.dtype not in (np.uint8, np.float32, np.int32, np.int64) or len(x) != count:
        expected = f"{count} 8-bit images, float32 samples or sequences of tokens"
        raise InputError(f"images: found {x.dtype} of shape {x.shape}, expected {expected}")
    if options.augmentation != "none" and x.dtype != np.uint8:
        raise ConfigError(
            f"training.augmentation: {options.augmentation!r} (expected: none, since the samples are not 8-bit images)"
        )


def images_at_once(module: nn.Module, image: Tensor) -> int:
    """Return the batch size for evaluating samples like those in ``image``, limited by the largest layer output."""
    widest = max([image[0].numel(), *(numbers for _, _, numbers in layers_met(module, image))])
    most = NUMBERS_IN_CACHE if image.is_cpu else NUMBERS_ON_GPU
    return min(max(most // widest, 1), MOST_IMAGES)
