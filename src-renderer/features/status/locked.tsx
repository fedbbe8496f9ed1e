import { useState } from 'react'
import { t } from '../../../src-shared/i18n/translate.ts'
import { useBridge } from '../../bridge/bridge.ts'
import { Button } from '../../ui/button.tsx'
import { Form } from '../../ui/form.tsx'
import { ManualLink } from '../../workspace/manual-link.tsx'
import './locked.css'

/** Shown when the page has no token, or a token from an earlier start. */
export function Locked() {
  const bridge = useBridge()
  const [pasted, setPasted] = useState('')
  const [problem, setProblem] = useState<string | null>(null)
  return (
    <main className="locked">
      <Form className="locked-box" onSubmit={() => setProblem(bridge.unlock(pasted))}>
        <h1>{t('Reconnect to Quire')}</h1>
        <p>
          {t(
            'This page’s link has expired. Paste the link that Quire printed when it started; what you wrote in this window is kept.',
          )}
        </p>
        <input
          className="locked-field"
          aria-label={t('Quire’s startup link')}
          aria-invalid={problem !== null}
          aria-describedby={problem === null ? undefined : 'locked-problem'}
          placeholder="http://127.0.0.1:…/#token=…"
          value={pasted}
          spellCheck={false}
          autoComplete="off"
          onChange={(event) => {
            setPasted(event.target.value)
            setProblem(null)
          }}
        />
        {problem === null ? null : (
          <p id="locked-problem" className="locked-problem" role="alert">
            {problem}
          </p>
        )}
        <Button type="submit" variant="main">
          {t('Reconnect')}
        </Button>
        <ManualLink section="notStarting" />
      </Form>
    </main>
  )
}
