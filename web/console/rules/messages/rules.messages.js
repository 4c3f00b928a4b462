// @ts-check

import { catalogue } from "../../localization/catalogue.js";
import { en } from "./rules.en.js";
import { ko } from "./rules.ko.js";

export const messages = catalogue(en, ko);
