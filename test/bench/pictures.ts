/**
 * Thirty pictures of known texts: the share of their words that a search finds, beside the `tesseract` command with the same three
 * languages. Also the time that a key takes while they are read, and the time for a huge, a damaged and a blank picture. Needs Linux.
 * With `--vault DIR`, only the share of words, in that folder's pictures.
 */
import { execFileSync } from 'node:child_process'
import { readFileSync } from 'node:fs'
import { setTimeout as sleep } from 'node:timers/promises'
import type { Device } from '../../src-main/app/device/open-device.ts'
import { readText } from '../../src-main/entry/launch/read-text.ts'
import { purpose } from '../../src-main/features/attachment-text/program.ts'
import { pictureLanguages } from '../../src-shared/files/picture-text.ts'
import { applied, Household, value, wait } from '../app/support/devices.ts'
import { run } from '../app/support/operations.ts'
import { startBuiltReader } from '../support/built-reader.ts'
import { blankPng, samplePicture } from '../support/sample-pictures.ts'
import { type KnownPicture, knownPictures, wordsOf } from './pictures/known-pictures.ts'
import { transcribedPictures } from './pictures/transcribed-pictures.ts'
import { commandLine } from './speed/turns.ts'

type Print = (line: object) => void

const keyGapMs = 100
const keysPerTurn = 5
const turns = 80

const search = (device: Device, query: string, ms = 0) =>
  run(device, 'GET /v1/search', { query, limit: 100, pictures: true }, { ms })

async function readAll(device: Device): Promise<void> {
  while ((await search(device, 'zeppelin', 60_000)).pendingPictures > 0);
}

/** Stops or continues the reader's process, which is a child of this one. */
function signalReader(signal: 'SIGSTOP' | 'SIGCONT'): void {
  const children = readFileSync(`/proc/self/task/${process.pid}/children`, 'utf8').match(/\d+/g)
  for (const pid of children ?? [])
    if (readText(`/proc/${pid}/cmdline`)?.includes(purpose)) process.kill(Number(pid), signal)
}

/** In short turns with the reader stopped. The waiting search keeps the reading going, which typing would else put off. */
async function measureTyping(device: Device, print: Print): Promise<void> {
  const { id } = applied(await device.notes.create({ body: 'Diary\n' }, wait))
  const times = { paused: [] as number[], reading: [] as number[] }
  let body = 'Diary\n'
  await search(device, 'zeppelin', 10_000)
  void search(device, 'zeppelin', 2 * turns * keysPerTurn * keyGapMs)
  for (let turn = 0; turn < turns; turn++) {
    const isPaused = turn % 2 === 0
    signalReader(isPaused ? 'SIGSTOP' : 'SIGCONT')
    for (let key = 0; key < keysPerTurn; key++) {
      body += 'a'
      const began = performance.now()
      value(await device.notes.putText(id, { body, baseRev: null }, wait))
      times[isPaused ? 'paused' : 'reading'].push(performance.now() - began)
      await sleep(keyGapMs)
    }
  }
  for (const share of [0.5, 0.95]) {
    const [pausedMs, readingMs] = [times.paused, times.reading].map(
      (each) => each.sort((a, b) => a - b)[Math.floor(share * each.length)],
    )
    const ratio = Number((readingMs / pausedMs).toFixed(2))
    print({ what: `a key until it is saved, p${100 * share}`, pausedMs, readingMs, ratio })
  }
}

/** Without the spaces that it puts between Chinese characters. */
function commandText({ bytes }: KnownPicture): string {
  const text = execFileSync('tesseract', ['stdin', 'stdout', '-l', pictureLanguages.join('+')], {
    input: bytes,
    encoding: 'utf8',
    stdio: 'pipe',
    env: { ...process.env, OMP_THREAD_LIMIT: '1' },
  })
  return text.replace(/(?<=\p{sc=Han})\s+(?=\p{sc=Han})/gu, '').toLowerCase()
}

async function measureWords(device: Device, pictures: KnownPicture[], print: Print): Promise<void> {
  const sums = new Map<string, { words: number; quire: number; tesseract: number }>()
  for (const picture of pictures) {
    const text = commandText(picture)
    for (const word of wordsOf(picture.lines)) {
      const { unlinkedFiles } = await search(device, word)
      const isFound = unlinkedFiles.some(({ path, excerpt }) => path === picture.name && excerpt)
      for (const group of [
        'all',
        `${picture.language} ${picture.isPhoto ? 'photos' : 'screens'}`,
      ]) {
        const sum = sums.get(group) ?? { words: 0, quire: 0, tesseract: 0 }
        sum.words++
        sum.quire += Number(isFound)
        sum.tesseract += Number(text.includes(word.toLowerCase()))
        sums.set(group, sum)
      }
    }
  }
  for (const [what, { words, quire, tesseract }] of sums) {
    const percent = (found: number) => Number(((100 * found) / words).toFixed(1))
    print({ what, words, quirePercent: percent(quire), tesseractPercent: percent(tesseract) })
  }
}

/** Each time includes the start of the reader's process. */
async function measureOddOnes(device: Device, print: Print): Promise<void> {
  const odd = {
    huge: blankPng(30_000, 30_000),
    damaged: samplePicture('receipt.png').subarray(0, 600),
    blank: blankPng(1_920, 1_080),
  }
  for (const [what, bytes] of Object.entries(odd)) {
    const { hash } = value(await device.files.put(`${what}.png`, [bytes], wait, true)).info
    const began = performance.now()
    const answer = await run(device, 'pictures/text', { hash })
    print({ what, ms: Math.round(performance.now() - began), answer })
  }
}

export async function benchPictures(print: Print): Promise<void> {
  const folders = commandLine.values.vault
  const pictures = folders?.flatMap(transcribedPictures) ?? (await knownPictures())
  const house = new Household()
  try {
    const device = await house.start('Laptop', undefined, { startProcess: startBuiltReader })
    for (const { name, bytes } of pictures) value(await device.files.put(name, [bytes], wait, true))
    await device.pictures.choose(pictureLanguages)
    if (folders === undefined) await measureTyping(device, print)
    await readAll(device)
    if (folders === undefined) await measureOddOnes(device, print)
    await measureWords(device, pictures, print)
  } finally {
    await house.close()
  }
}
