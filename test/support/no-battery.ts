/** The devices that tests start read pictures also on an unplugged laptop. */
import { devNull } from 'node:os'

process.env.QUIRE_POWER_SUPPLY_DIR = devNull
