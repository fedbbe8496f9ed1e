/** Reads the parts of a request. Each function throws a `ProblemError` if its part is invalid. */
import type { HttpBindings } from '@hono/node-server'
import type { Context, Hono } from 'hono'
import type { z } from 'zod'
import { isNoteId, type NoteId } from '../../../src-shared/base/ids.ts'
import { type Wait, waitMsDefault, waitMsMax } from '../../core/requests/wait.ts'
import { readJson } from './body.ts'
import { ProblemError } from './problem.ts'

/** The router, whose handlers reach Node's own request through `env.incoming`. */
export type Api = Hono<{ Bindings: HttpBindings }>
export type RouteContext = Context<{ Bindings: HttpBindings }>

export function malformed(detail: string): ProblemError {
  return new ProblemError('malformed', detail)
}

export function bodyOf<T>(c: RouteContext, schema: z.ZodType<T>): Promise<T> {
  return readJson(c.env.incoming, schema)
}

/** The `:id` in the path. */
export function noteIdOf(c: RouteContext): NoteId {
  const id = c.req.param('id') ?? ''
  if (isNoteId(id)) return id
  throw new ProblemError('not-found', `there is no note ${id.slice(0, 64)}`)
}

export function queryOf({ req: { url } }: RouteContext, name: string): string | null {
  const mark = url.indexOf('?')
  return mark === -1 ? null : new URLSearchParams(url.slice(mark + 1)).get(name)
}

/** `?wait=`, in ms. */
export function waitOf(c: RouteContext): Wait {
  const ms = wholeNumber(queryOf(c, 'wait') ?? String(waitMsDefault))
  if (ms !== null && ms <= waitMsMax) return { ms }
  throw malformed(`wait: a number of milliseconds from 0 to ${waitMsMax}`)
}

/** `?limit=`. */
export function limitOf(c: RouteContext, fallback: number, max: number): number {
  const limit = wholeNumber(queryOf(c, 'limit') ?? String(fallback))
  if (limit !== null && limit >= 1 && limit <= max) return limit
  throw malformed(`limit: a number from 1 to ${max}`)
}

/** A boolean query parameter; null if it is absent. */
export function flagOf(c: RouteContext, name: string): boolean | null {
  const text = queryOf(c, name)
  if (text === null) return null
  if (text === 'true' || text === '1') return true
  if (text === 'false' || text === '0') return false
  throw malformed(`${name}: true or false`)
}

export function wholeNumber(text: string): number | null {
  return /^[0-9]{1,15}$/.test(text) ? Number(text) : null
}

/** The path of a request target, given as "/path?query" or as an absolute URL; null if it is neither. */
export function pathOf(target: string): string | null {
  // Concatenate, because a relative URL that begins with two slashes would be parsed as a host.
  return URL.parse(target.startsWith('/') ? `http://127.0.0.1${target}` : target)?.pathname ?? null
}

/** Null if the percent-encoding is invalid. */
export function decodedOrNull(path: string): string | null {
  try {
    return decodeURIComponent(path)
  } catch {
    return null
  }
}
