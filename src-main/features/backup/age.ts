/** Encryption in the age format. The library is large, so other files load this one through `loadAge`. */
import { createHmac, randomBytes } from 'node:crypto'
import { buffer } from 'node:stream/consumers'
import { ReadableStream as NodeStream } from 'node:stream/web'
import { chacha20poly1305 } from '@noble/ciphers/chacha.js'
import { Decrypter, Encrypter, identityToRecipient, Stanza } from 'age-encryption'
import { scryptInThread } from '../../storage/host/scrypt.ts'
import { chunkBytes } from './chunks.ts'
import { inSlices } from './slices.ts'

export { generateX25519Identity as newIdentity } from 'age-encryption'

/** Writes with the newest of some identities, and reads with any of them. */
export interface Cipher {
  /** Oldest first. */
  readonly identities: readonly string[]
  /** Names each identity without revealing it. */
  readonly keyIds: readonly string[]
  /** A file name that says nothing about the content with this hash. */
  nameOf(hash: string): string
  encrypt(bytes: Uint8Array): Promise<Uint8Array>
  /** Null: the file is damaged, or was encrypted to another identity. */
  decrypt(file: Uint8Array): Promise<Uint8Array | null>
  encryptChunks(chunks: AsyncIterable<Uint8Array>): AsyncIterable<Uint8Array>
  /** Throws at the first chunk that is damaged. */
  decryptChunks(chunks: AsyncIterable<Uint8Array>): AsyncIterable<Uint8Array>
}

/** What age encrypts at a time. */
const ageChunkBytes = 64 * 1024

export async function cipherOf(identities: readonly string[]): Promise<Cipher> {
  const newest = identities.at(-1) ?? ''
  const encrypter = new Encrypter()
  const decrypter = new Decrypter()
  encrypter.addRecipient(await identityToRecipient(newest))
  for (const identity of identities.toReversed()) decrypter.addIdentity(identity)
  const computeHmac = (key: string, text: string) =>
    createHmac('sha256', key).update(text).digest('hex')
  async function* encryptChunks(chunks: AsyncIterable<Uint8Array>): AsyncIterable<Uint8Array> {
    yield* await encrypter.encrypt(streamOf(chunks))
  }
  async function* decryptChunks(chunks: AsyncIterable<Uint8Array>): AsyncIterable<Uint8Array> {
    yield* await decrypter.decrypt(streamOf(chunks))
  }
  return {
    identities,
    keyIds: identities.map((identity) => computeHmac(identity, 'key id').slice(0, 16)),
    nameOf: (hash) => `${computeHmac(newest, `file ${hash}`)}.age`,
    encrypt: (bytes) =>
      bytes.length <= chunkBytes ? encrypter.encrypt(bytes) : piecewise(bytes, encryptChunks),
    decrypt: (file) =>
      (file.length <= chunkBytes ? decrypter.decrypt(file) : piecewise(file, decryptChunks)).catch(
        () => null,
      ),
    encryptChunks,
    decryptChunks,
  }
}

/** The cipher is written in JavaScript, and would take one turn of the event loop for a whole index. */
function piecewise(bytes: Uint8Array, convert: Cipher['encryptChunks']): Promise<Uint8Array> {
  const pieces: Uint8Array[] = []
  for (let at = 0; at < bytes.length; at += ageChunkBytes)
    pieces.push(bytes.subarray(at, at + ageChunkBytes))
  return buffer(convert(inSlices(pieces)))
}

function streamOf(chunks: AsyncIterable<Uint8Array>): ReadableStream<Uint8Array> {
  return NodeStream.from(chunks) as ReadableStream<Uint8Array>
}

/** The highest work factor that is read. It needs 1 GiB of memory. */
const workFactorMax = 20
const saltBytes = 16

/** An identity file under a passphrase, as `age --passphrase` writes it. `workFactor` is the binary logarithm of scrypt's cost. */
export function wrapIdentities(
  identities: readonly string[],
  passphrase: string,
  workFactor: number,
): Promise<Uint8Array> {
  const encrypter = new Encrypter()
  encrypter.addRecipient({
    async wrapFileKey(fileKey) {
      const salt = randomBytes(saltBytes)
      const args = ['scrypt', salt.toString('base64').replaceAll('=', ''), String(workFactor)]
      return [new Stanza(args, (await wrapperOf(passphrase, salt, workFactor)).encrypt(fileKey))]
    },
  })
  return encrypter.encrypt(`${identities.join('\n')}\n`)
}

/** Null: the passphrase is wrong, or the file is damaged. */
export async function unwrapIdentities(
  file: Uint8Array,
  passphrase: string,
): Promise<readonly string[] | null> {
  const decrypter = new Decrypter()
  decrypter.addIdentity({
    async unwrapFileKey([stanza, ...others]: Stanza[]) {
      const [type, salt = '', workFactor] = stanza?.args ?? []
      if (stanza === undefined || others.length > 0 || type !== 'scrypt') return null
      if (!(Number(workFactor) <= workFactorMax)) return null
      const wrapper = await wrapperOf(passphrase, Buffer.from(salt, 'base64'), Number(workFactor))
      return wrapper.decrypt(stanza.body)
    },
  })
  const text = await decrypter.decrypt(file, 'text').catch(() => '')
  return text.match(/^AGE-SECRET-KEY-1\w+$/gm)
}

/** The library's own scrypt would hold the event loop for seconds, long enough for the group to elect another leader. */
async function wrapperOf(passphrase: string, salt: Uint8Array, workFactor: number) {
  const labeled = Buffer.concat([Buffer.from('age-encryption.org/v1/scrypt'), salt])
  // Systems differ in how they encode a typed accent.
  const key = await scryptInThread(passphrase.normalize('NFC'), labeled, workFactor)
  return chacha20poly1305(key, new Uint8Array(12))
}
