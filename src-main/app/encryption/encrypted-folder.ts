/** Opens an encrypted data folder, and converts one. It is loaded only for those. */
import { fail, type Outcome, ok } from '../../../src-shared/basics/outcome.ts'
import type { Random } from '../../../src-shared/basics/random.ts'
import { toUtf8 } from '../../../src-shared/basics/utf8.ts'
import { userError } from '../../../src-shared/i18n/fields.ts'
import { message } from '../../../src-shared/i18n/message.ts'
import type { ConversionProgress } from '../../../src-shared/ipc/encryption.ts'
import { inboxDir } from '../../core/data-dir/layout.ts'
import { isOwnName } from '../../core/data-dir/own-names.ts'
import { identityFile } from '../../network/identity/identity.ts'
import { DiskFailed, type HostDisk } from '../../storage/disk/disk.ts'
import { mountedDisk } from '../../storage/disk/mounted-disk.ts'
import {
  type Conversion,
  openSealed,
  sealFolder,
  unsealFolder,
} from '../../storage/sealed/conversion.ts'
import { mendKeys } from '../../storage/sealed/key-files.ts'
import type { OpenKeys } from '../../storage/sealed/keys.ts'
import { sealedNames } from '../../storage/sealed/sealed-names.ts'
import { measureConversion } from '../../storage/sealed/survey.ts'
import { sealedDir } from '../../storage/sealed/top-names.ts'
import type { DeviceOpenError } from '../device/open-errors.ts'
import { openEnvelopes } from './inbox-files.ts'

export interface DataDisk {
  /** Has the files in plain text. */
  readonly disk: HostDisk
  /** The folder as it is stored. */
  readonly stored: HostDisk
  /** Null: it is not encrypted. */
  readonly keys: OpenKeys | null
  /** Where a file of `disk` lies in the folder. */
  storedName(name: string): string
}

export interface ConversionOptions {
  readonly random: Random
  readonly onConverting?: ((progress: ConversionProgress) => void) | undefined
}

/** An identity of a version that no earlier release reads. No later identity may have this number. */
const stub = {
  name: identityFile,
  bytes: toUtf8('{"format":"quire-device","version":2,"encrypted":true}\n'),
}

export async function openEncrypted(
  stored: HostDisk,
  open: OpenKeys,
  options: ConversionOptions,
): Promise<Outcome<DataDisk, DeviceOpenError>> {
  const conversion = { disk: stored, random: options.random, isOwn: isOwnName, stub }
  let keys: OpenKeys | null = open
  try {
    if (open.keys.state === 'sealed') await mendKeys(stored, open.keys)
    else keys = await convert(conversion, open, options)
  } catch (cause) {
    if (cause instanceof DiskFailed && cause.failure === 'full') return fail(diskFull)
    throw cause
  } finally {
    await stored.close()
  }
  if (keys === null) return ok({ disk: stored, stored, keys, storedName: (name) => name })
  const files = mountedDisk(openSealed(conversion, keys), inboxDir, stored)
  const names = sealedNames(keys.dataKey)
  return ok({
    disk: { ...files, close: () => stored.close() },
    stored,
    keys,
    storedName: (name) =>
      name.startsWith(`${inboxDir}/`) ? name : `${sealedDir}/${names.seal(name)}`,
  })
}

async function convert(
  conversion: Conversion,
  open: OpenKeys,
  { onConverting }: ConversionOptions,
): Promise<OpenKeys | null> {
  const isEncrypting = open.keys.state === 'sealing'
  const { totalBytes } = await measureConversion(conversion, isEncrypting)
  let doneBytes = 0
  const onCopied = (bytes: number): void => {
    doneBytes = Math.min(totalBytes, doneBytes + bytes)
    onConverting?.({ isEncrypting, doneBytes, totalBytes })
  }
  onCopied(0)
  const reporting = { ...conversion, onCopied }
  let keys: OpenKeys | null = null
  if (isEncrypting) keys = await sealFolder(reporting, open)
  else {
    await openEnvelopes(conversion.disk, open.dataKey)
    await unsealFolder(reporting, open)
  }
  onCopied(totalBytes)
  return keys
}

const diskFull = userError(
  'disk',
  message(
    'encryption.disk-full',
    'The disk became full while the notes were converted. Nothing is lost. Make room and start Quire again, and it goes on.',
  ),
)
