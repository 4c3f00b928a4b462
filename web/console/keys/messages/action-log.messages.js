// @ts-check

import { catalogue } from "../../localization/catalogue.js";
import { en } from "./action-log.en.js";
import { ko } from "./action-log.ko.js";

export const messages = catalogue(en, ko);
