import { constants } from 'node:os'

/** The code of an error of the system. For a full quota Node gives only the number: libuv has no name for it (uv.h). */
export function codeOf(error: unknown): string | undefined {
  const { code, errno } = error as NodeJS.ErrnoException
  const { EDQUOT } = constants.errno as Partial<typeof constants.errno>
  return EDQUOT !== undefined && errno === -EDQUOT ? 'EDQUOT' : code
}

export function isOutOfSpace(error: unknown): boolean {
  return ['ENOSPC', 'EDQUOT'].includes(codeOf(error) ?? '')
}
