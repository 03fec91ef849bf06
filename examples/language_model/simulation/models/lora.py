"""A pretrained GPT-2 of which only low-rank adapters of the attention layers train (LoRA, Hu et al., ICLR 2022)."""

from peft import LoraConfig, get_peft_model
from torch import nn
from transformers import AutoModelForCausalLM

from outagefl.api import SampleShape


def build(sample_shape: SampleShape, classes: int, *, pretrained: str, rank: int = 4) -> nn.Module:
    """Load the network with this name on the Hugging Face Hub, or from this folder, and add the adapters."""
    network = AutoModelForCausalLM.from_pretrained(pretrained, use_cache=False)
    adapters = LoraConfig(r=rank, lora_alpha=2 * rank, target_modules=["c_attn"], fan_in_fan_out=True)
    return get_peft_model(network, adapters)
