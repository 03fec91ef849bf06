setting: {rounds: 40}
seeds: 5
