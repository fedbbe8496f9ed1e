import { isAbsolute, relative, resolve, sep } from 'node:path'

/** Whether `path` is `folder` or lies below it. */
export function isWithin(path: string, folder: string): boolean {
  const way = relative(resolve(folder), resolve(path))
  return way.split(sep)[0] !== '..' && !isAbsolute(way)
}
