import { constants } from 'node:os'
import { getSystemErrorName } from 'node:util'
import { beforeEach, describe, expect, test } from 'vitest'
import { toBackupError } from '../../../src-main/features/backup/errors.ts'
import { messageOf } from '../../../src-main/features/mirror/errors.ts'
import { diskFailure } from '../../../src-main/storage/host/node-disk.ts'

const errno = -constants.errno.EDQUOT

// Node 20 on a file system that returns EDQUOT. Its C++ takes the code from libuv's `uv_err_name`, and its JavaScript from a
// table of the same names, with UNKNOWN for the rest (`uvException` in lib/internal/errors.js).
describe.each(['write', 'writeSync'])('a full quota, as %s reports it', (call) => {
  beforeEach(({ skip }) => skip(process.platform === 'win32', 'Windows has no EDQUOT'))
  const quotaError = () => {
    const code = call === 'write' ? getSystemErrorName(errno) : 'UNKNOWN'
    return Object.assign(new Error(`${code}: unknown error, write`), {
      errno,
      code,
      syscall: 'write',
    })
  }

  test('is a full disk, which recovers', () => {
    expect(diskFailure('file', quotaError())).toMatchObject({ failure: 'full' })
  })

  test('is named by the mirror and by a backup', () => {
    expect(JSON.stringify(messageOf(quotaError(), 'Notes'))).toContain('is full')
    expect(toBackupError(quotaError(), 'Backups').message).toContain('isn’t enough space')
  })
})

test('another error without a name is no full disk', () => {
  const error = Object.assign(new Error('x'), { errno: -117, code: 'UNKNOWN', syscall: 'write' })
  expect(diskFailure('file', error)).toMatchObject({ failure: 'broken' })
})
