import type { Views, ViewsPorts } from './views.ts'

/** The evaluator and its libraries are loaded at the first view, so that a start does not pay for them. */
export function lazyViews(ports: () => ViewsPorts): () => Promise<Views> {
  let views: Promise<Views> | null = null
  return () => (views ??= import('./views.ts').then(({ Views }) => new Views(ports())))
}
