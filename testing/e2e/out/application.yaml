workers: 5
batch: 1
