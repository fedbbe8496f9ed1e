import type { Mutant } from './mutant.ts'

const frame = 'src-main/storage/sealed/frame.ts'
const conversion = 'src-main/storage/sealed/conversion.ts'
const byModel = ['test/storage/sealed/model.test.ts']
const byConversions = ['test/storage/sealed/conversion.test.ts']

export const sealedMutants: readonly Mutant[] = [
  {
    name: 'a nonce counts the stored bytes',
    file: frame,
    from: '  const nonce = random.bytes(nonceBytes)\n',
    to: '  const nonce = Buffer.alloc(nonceBytes, 1)\n  nonce.writeUInt32LE(at)\n',
    tests: byModel,
  },
  {
    name: 'a lost sector of a sealed file reads as noise',
    file: frame,
    from: '  return lacksSector ? fillers.torn : fillers.damaged\n',
    to: '  return (lacksSector ? bytes[30] : fillers.damaged) as Filler\n',
    tests: byModel,
  },
  {
    name: 'a source is removed before its copy is synced',
    file: conversion,
    from: '  await syncOrFail(to, name)\n',
    to: '',
    tests: byConversions,
  },
  {
    name: 'a source is removed before its copy’s name is synced',
    file: conversion,
    from: '  await syncDirOrFail(to, dir)\n  await inParallel(',
    to: '  await inParallel(',
    tests: byConversions,
  },
]
