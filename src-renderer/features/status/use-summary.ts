import { useEffect, useRef, useState } from 'react'
import { t } from '../../../src-shared/i18n/translate.ts'
import type { Status } from '../../../src-shared/ipc/status.ts'
import { useSettled } from '../../ui/use-settled.ts'
import {
  groupStateOf,
  isContradicted,
  presenceOf,
  type Summary,
  safetyOf,
  sentenceOf,
  topicOf,
} from './group-state.ts'

/**
 * The device's status sentence and its state; null until known. It follows the badge's rule, so that the two agree: a drop in safety
 * is shown at once, and other changes are debounced. A change is also shown at once if the devices' lines below it would contradict
 * the old sentence.
 */
export function useSummary(status: Status | null, isLost: boolean): Summary | null {
  const sentence = isLost
    ? t('Quire isn’t responding. Reconnecting…')
    : status && sentenceOf(status)
  const safety = status === null || isLost ? null : safetyOf(status)
  const [displayedSafety, setDisplayedSafety] = useState(safety)
  const isWorse = safety !== null && displayedSafety !== null && safety < displayedSafety
  const presence = status === null || isLost ? null : presenceOf(status)
  const displayedPresence = useRef(presence)
  const visible = useSettled(
    sentence,
    isWorse || isContradicted(displayedPresence.current, presence),
  )
  useEffect(() => {
    if (visible === sentence) displayedPresence.current = presence
  })
  useEffect(() => {
    if (visible === sentence && safety !== null) setDisplayedSafety(safety)
  }, [visible, sentence, safety])
  const state = status === null || isLost ? 'trouble' : groupStateOf(status)
  const topic = status === null || isLost ? '' : topicOf(status)
  // The state and the topic belong to the sentence, and wait with it.
  const [shown, setShown] = useState<Omit<Summary, 'sentence'>>({ state, topic })
  const isOutdated = visible === sentence && (state !== shown.state || topic !== shown.topic)
  if (isOutdated) setShown({ state, topic })
  return visible === null ? null : { ...(isOutdated ? { state, topic } : shown), sentence: visible }
}
