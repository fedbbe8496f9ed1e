/** What released builds have stored in a particular situation, such as a trip. make-stories.ts makes the files. */
import { readFileSync } from 'node:fs'
import { join } from 'node:path'
import { gunzipSync } from 'node:zlib'
import { type StoredDevice, unpack } from '../fixture.ts'
import { relocate, type StoredFolder, unpackFolder } from '../folders.ts'

export interface Story {
  /** By name. */
  readonly devices: Readonly<Record<string, StoredDevice>>
  /** The mirror of its only device. */
  readonly mirror?: StoredFolder
  /** What else the test has to know, such as the ids of notes. */
  readonly [fact: string]: unknown
}

export const storyPath = (name: string) => join(import.meta.dirname, `${name}.json.gz`)

export function readStory(name: string): Story {
  return JSON.parse(String(gunzipSync(readFileSync(storyPath(name)))))
}

/** Writes the data directory and the mirror into `root`. A device that starts on `dataDir` resumes the mirror. */
export function unpackMirrored({ devices, mirror }: Story, root: string) {
  const dataDir = unpack(devices.Laptop, join(root, 'data'))
  const dir = unpackFolder(mirror, join(root, 'mirror'))
  relocate(dataDir, root)
  return { dataDir, dir }
}
