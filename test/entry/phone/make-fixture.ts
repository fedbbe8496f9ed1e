/** Writes the fixture of this release: the storage of a phone with a synced note, and an edit and a picture that are unsent. */
import { writeFileSync } from 'node:fs'
import { gzipSync } from 'node:zlib'
import { appVersion } from '../../../src-main/app/version.ts'
import { applied, Household, until, value, wait } from '../../app/support/devices.ts'
import { confirmPhone, invitePhone, servingPhones } from '../../support/phones.ts'
import { bundle, launch, newPage, newSite, startWorker } from './support/browser.ts'
import { dump } from './support/dump.ts'

const house = new Household()
const browser = await launch()
try {
  const dir = await house.newDir()
  await house.stop(await house.start('Laptop', dir))
  // A recovered group begins with a snapshot.
  const host = await house.start('Laptop', dir, { ...servingPhones(), isKeyLost: true })
  const { id } = applied(await host.notes.create({ body: '# Groceries\n\n- tea\n' }, wait))
  const invitation = await invitePhone(host)
  const site = await newSite(browser, (await bundle()).code, invitation.origin)
  await site.grantPermissions(['local-network-access'])
  const page = await newPage(site, invitation.origin)
  const worker = await startWorker(page)
  await until('the worker is ready', () => worker.posted.length > 0)
  const pairing = worker.call('guest/pair', { code: invitation.code, name: 'Phone' })
  await confirmPhone(host)
  value(await pairing)
  await until('the first sync', async () => !(await worker.call('guest/status', null)).isFirstSync)
  value(await host.phones.turnOff())
  const { link } = await worker.attach(id, 'cup.gif', Buffer.from('GIF89a cup'))
  await worker.append(id, `- milk ![](${link})\n`)
  await page.close()
  const stored = await dump(await newPage(site, invitation.origin))
  writeFileSync(
    new URL(`fixtures/${appVersion}.json.gz`, import.meta.url),
    gzipSync(JSON.stringify(stored)),
  )
} finally {
  await browser.close()
  await house.close()
}
