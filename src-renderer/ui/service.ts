import { createContext, createElement, type ReactNode, useContext } from 'react'

/** Makes one service available to the components in `children`. */
export type Provider = (children: ReactNode) => ReactNode

/** The hook by which a component takes one service, and the function that provides it. */
export function createService<T>(): readonly [use: () => T, provide: (value: T) => Provider] {
  const context = createContext<T | null>(null)
  function useService(): T {
    const value = useContext(context)
    if (value === null) throw new Error('no component above this one provides the service')
    return value
  }
  return [useService, (value) => (children) => createElement(context, { value }, children)]
}
