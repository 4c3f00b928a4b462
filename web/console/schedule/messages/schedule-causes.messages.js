// @ts-check

import { catalogue } from "../../localization/catalogue.js";
import { en } from "./schedule-causes.en.js";
import { ko } from "./schedule-causes.ko.js";

export const messages = catalogue(en, ko);
