import { setFlagsFromString } from 'node:v8'

// Node 20 spends a quarter of a test process's time on optimizing functions that are done soon after. Later versions lack the flag.
if (process.versions.node.startsWith('20.')) setFlagsFromString('--interrupt-budget=1000000')
