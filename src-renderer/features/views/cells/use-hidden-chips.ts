import { type RefObject, useEffect, useState } from 'react'

/** How many of the `count` items have no chip in sight; 0 while all chips are. `content` changes whenever the chips do. */
export function useHiddenChips(
  box: RefObject<HTMLElement | null>,
  count: number,
  content: string,
): number {
  const [measured, setMeasured] = useState({ content, hidden: 0 })
  useEffect(() => {
    const element = box.current
    if (element === null || count < 2) return
    const resizes = new ResizeObserver(() => {
      const { bottom, height } = element.getBoundingClientRect()
      const first = [...element.children].findIndex(
        (chip) => chip.getBoundingClientRect().top >= bottom,
      )
      const hidden = height === 0 || first < 0 ? 0 : count - first
      setMeasured((old) =>
        old.content === content && old.hidden === hidden ? old : { content, hidden },
      )
    })
    resizes.observe(element)
    return () => resizes.disconnect()
  }, [box, count, content])
  return measured.content === content ? measured.hidden : 0
}
