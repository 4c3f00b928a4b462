// @ts-check

import { catalogue } from "../../localization/catalogue.js";
import { en } from "./schedule.en.js";
import { ko } from "./schedule.ko.js";

export const messages = catalogue(en, ko);
