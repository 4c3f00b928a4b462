// @ts-check

import { catalogue } from "../../localization/catalogue.js";
import { en } from "./plans.en.js";
import { ko } from "./plans.ko.js";

export const messages = catalogue(en, ko);
