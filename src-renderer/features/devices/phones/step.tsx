import { type ReactNode, useEffect, useRef, useState } from 'react'
import type { ErrorMessage } from '../../../bridge/bridge.ts'
import { useQueries } from '../../../bridge/use-call.ts'

/** The text of a step. It takes the focus from the button that has gone, so that it is read out and no repeated key answers it. */
export function StepBody({ children }: { readonly children: ReactNode }) {
  const body = useRef<HTMLDivElement>(null)
  useEffect(() => body.current?.focus(), [])
  return (
    <div className="dialog-body add-phone" ref={body} tabIndex={-1} data-first="">
      {children}
    </div>
  )
}

interface StepAction {
  readonly failure: ErrorMessage
  run(action: () => Promise<ErrorMessage>): Promise<void>
}

/** Runs one action at a time. `onDone` follows a success once the window has the resulting state. */
export function useStepAction(onDone?: () => void): StepAction {
  const queries = useQueries()
  const [failure, setFailure] = useState<ErrorMessage>(null)
  const isRunning = useRef(false)
  const run = async (action: () => Promise<ErrorMessage>): Promise<void> => {
    if (isRunning.current) return
    isRunning.current = true
    const error = await action()
    await queries.refresh('phones/get')
    isRunning.current = false
    setFailure(error)
    if (error === null) onDone?.()
  }
  return { failure, run }
}
