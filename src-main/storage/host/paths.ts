import { isAbsolute, relative, resolve, sep } from 'node:path'

/** Whether `path` is `folder` or lies below it. */
export function isWithin(path: string, folder: string): boolean {
  const route = relative(resolve(folder), resolve(path))
  return route.split(sep)[0] !== '..' && !isAbsolute(route)
}
